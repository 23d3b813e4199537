/** The beginning: who acts and what is open stand in the address; everything else follows from what the desk tells. */

import * as desk from "./common/desk.js";
import { hushToasts, showKeys, toast } from "./common/dialogs.js";
import { coalesced, el } from "./common/dom.js";
import { enterHome, refreshHome } from "./chat/apphome.js";
import { dropModal, refreshView } from "./forms/modal.js";
import { mrkdwn } from "./common/mrkdwn.js";
import { drawThread, leaveRoom, redrawRoom, refreshRoom, reveal, setUpRoom, writeHere } from "./chat/room.js";
import { drawSidebar, neighbour, places, setUpDrawer, waiting } from "./chat/sidebar.js";
import { drawActor, drawClock, followRun, refreshClock, refreshMoments, setUpActor, setUpClock } from "./stage/stage.js";
import { actors, conversation, conversationName, HOME, nameOf, take, world } from "./common/world.js";
import { refreshWeather, setUpWeather } from "./stage/weather.js";
import { drawGuide, firstInGuide, followGuide, isTouring, refreshGuide, setUpGuide } from "./stage/guide.js";

const at = (selector) => document.querySelector(selector);
let hush = () => {};
let hearing = null; // kept once the stream of whoever acts has begun, and what it missed is shown

/** What the address says: {as, place, thread, message}. */
function address() {
  const [place, thread] = decodeURIComponent(location.hash.slice(1)).split("/");
  const query = new URLSearchParams(location.search);
  return { as: query.get("as"), place: place || null, thread: thread || null, message: query.get("message") };
}

function write({ as = world.me, place = world.place, thread = null }, how = "pushState") {
  history[how](null, "", `?as=${encodeURIComponent(as)}#${place}${thread ? `/${thread}` : ""}`);
}

function drawTitle() {
  const name = world.place === HOME ? `${world.app.name} – Home` : conversationName(conversation(world.place));
  const count = waiting();
  document.title = `${count ? `(${count}) ` : ""}${name} – ${world.team.name}`;
}

const refreshState = coalesced(async () => {
  const me = world.me;
  const answer = await desk.state(me);
  if (me !== world.me) return;
  take(answer);
  drawSidebar();
  drawTitle();
});

/** A place that the acting person can see: the wanted one, else the first channel they are in. */
function settle(place) {
  if (place === HOME || conversation(place)) return place;
  const { channels } = places();
  return channels[0]?.id ?? HOME;
}

/** Opens a conversation or the Home for the acting person. */
async function enter(place, thread) {
  const moved = world.place !== place;
  world.place = place;
  world.thread = thread;
  if (moved) hushToasts();
  const home = place === HOME;
  at("#room").hidden = home;
  at("#home").hidden = !home;
  if (moved) leaveRoom();
  if (home) await enterHome();
  else if (moved) await refreshRoom();
  else drawThread();
  if (home) drawThread();
  drawSidebar();
  drawTitle();
  drawGuide();
}

/** Becomes `as`: a fresh picture, a fresh stream, and whatever dialog the app has open for that person. */
async function become(as) {
  hush();
  hearing = null;
  delete document.documentElement.dataset.ready;
  dropModal();
  let answer;
  try {
    answer = await desk.state(as);
  } catch (problem) {
    return lost(problem);
  }
  world.me = answer.me ?? as;
  world.place = null;
  take(answer);
  drawClock(answer.clock);
  for (const link of document.querySelectorAll(".mailbox-link")) Object.assign(link, { href: answer.mailbox ?? "", hidden: !answer.mailbox });
  drawSidebar();
  drawActor();
  leaveRoom();
  hearing = new Promise((done) => {
    const onLost = () => at("#lost").removeAttribute("hidden");
    hush = desk.listen(world.me, { onEvent: happened, onOpen: () => done(connected()), onLost });
  });
  return true;
}

function lost(problem) {
  at("#room-name").textContent = "The demo isn’t running";
  at("#no-messages").hidden = false;
  at("#no-messages").replaceChildren(problem.message, " ", el("button", { type: "button", class: "button", onClick: () => location.reload() }, "Try again"));
  return false;
}

/** Follows the address, whether it was typed, clicked, or gone back to. */
const follow = coalesced(async () => {
  const { as } = address();
  if (as !== world.me && !(await become(as))) return;
  const wanted = address(); // somebody may have gone elsewhere meanwhile
  if (wanted.as !== as) return; // and that is followed next
  const place = settle(wanted.place);
  if (place !== wanted.place) write({ place }, "replaceState");
  await enter(place, place === wanted.place ? wanted.thread : null);
  if (wanted.message) reveal(wanted.message);
  const mine = hearing;
  mine.then(() => { // unless somebody else acts by then
    if (mine === hearing) document.documentElement.dataset.ready = "true";
  });
});

function go(change) {
  write(change);
  follow();
}

/** What happened before the stream began, or while it was interrupted, is fetched. */
async function connected() {
  at("#lost").hidden = true;
  await Promise.all([refreshState(), refreshRoom(), refreshView(), refreshClock(), refreshHome(), followGuide()]);
}

/** A direct message that arrives while something else is open is shown whole for a while: refusals end with what to do. */
function notify({ channel, text, user }) {
  const words = text.split("\n").filter(Boolean).map((line) => el("div", {}, mrkdwn(line)).textContent).join("\n");
  toast(`${nameOf(user)}: ${words}`, "notice", { name: "Open", does: () => go({ place: channel }) });
}

/** On a phone a form fills the screen, so a notification would cover its fields. */
const isFormFullScreen = () => window.matchMedia("(max-width: 560px)").matches && document.querySelector("dialog.modal[open]") !== null;

const ROOM_EVENTS = new Set(["message", "changed", "deleted", "ephemeral"]);
const GUIDE_EVENTS = new Set(["message", "changed", "ephemeral", "view", "clock", "weather"]);

/** One event of the stream: what it touches is fetched again. */
function happened(event) {
  if (event.type === "message") refreshMoments();
  if (GUIDE_EVENTS.has(event.type)) followGuide();
  if (ROOM_EVENTS.has(event.type) && event.channel === world.place) refreshRoom();
  else if (ROOM_EVENTS.has(event.type) || event.type === "unread" || event.type === "conversation") {
    refreshState();
    if (event.type === "message" && event.text && event.user !== world.me && !isTouring() && !isFormFullScreen()) notify(event);
  }
  else if (event.type === "view") refreshView();
  else if (event.type === "home") refreshHome();
  else if (event.type === "clock") refreshClock();
  else if (event.type === "play") followRun(event);
  else if (event.type === "weather") refreshWeather();
  else if (event.type === "notice") toast(event.text ?? event.message ?? event.words ?? "");
}

const SHORTCUTS = {
  ArrowDown: () => neighbour(1)?.click(),
  ArrowUp: () => neighbour(-1)?.click(),
  KeyA: () => at("#act-as").click(),
  KeyM: () => writeHere(),
  KeyH: () => go({ place: HOME }),
  KeyT: () => location.assign(at("#timeline-link").href),
};

function onKey(event) {
  if (event.key === "Escape" && !event.defaultPrevented && world.thread && at("#thread").contains(document.activeElement)) {
    go({ thread: null });
    return;
  }
  const does = event.altKey && !event.ctrlKey && !event.metaKey && (SHORTCUTS[event.code] ?? SHORTCUTS[event.key]);
  if (!does || document.querySelector("dialog[open]")) return;
  event.preventDefault();
  does();
}

/** Whom to act as when the address does not say, and where: the first step's, then as last time, else the first member. */
async function firstActor() {
  const guided = await firstInGuide();
  if (guided) return { as: guided.who, place: guided.place };
  const { people } = await desk.state("");
  take({ team: world.team, app: world.app, conversations: [], people });
  const all = [...actors().values()].flat();
  const last = localStorage.getItem("acting-as");
  return { as: all.find((one) => one.id === last)?.id ?? all[0]?.id, place: "" };
}

async function start() {
  setUpRoom((thread) => go({ thread }));
  setUpDrawer();
  setUpActor((as) => {
    localStorage.setItem("acting-as", as);
    go({ as });
  });
  setUpClock(redrawRoom);
  setUpWeather();
  setUpGuide(({ as, place }) => go({ as, place }));
  at("#keys").addEventListener("click", showKeys);
  at("#skip").addEventListener("click", (event) => {
    event.preventDefault();
    at("#main").focus();
  });
  window.addEventListener("popstate", follow);
  document.addEventListener("keydown", onKey);
  if (!address().as) {
    try {
      const first = await firstActor();
      write({ ...first, place: address().place ?? first.place }, "replaceState");
    } catch (problem) {
      lost(problem);
      return;
    }
  }
  refreshWeather();
  refreshGuide();
  follow();
}

start();
