/** The bar on top, which is the rehearsal's and not the chat's: whom one acts as, and the bot's clock. */

import * as desk from "../common/desk.js";
import { toast } from "../common/dialogs.js";
import { coalesced, el, icon } from "../common/dom.js";
import { avatar } from "../chat/messages.js";
import { menu, pickList } from "../common/popup.js";
import { dateOf, retellTimes, timeOf } from "../common/times.js";
import { aboutPerson, actors, myZone, nameOf, now, person, world } from "../common/world.js";

const at = (selector) => document.querySelector(selector);
const SOON = 2; // moments that get a button of their own
const STEPS = [["+1 hour", 3600], ["+1 day", 86400], ["+1 week", 604800]];
const DAY = 86400000;
let onMoved = () => {};
let lastMove = null;
let drawn = "";
let reminders = new Set(); // the IDs of the moments ahead that are reminders
let followed = 0; // how often the face followed a run
let moved = false; // whether its face is to be drawn anew, too

/** Shows whom one acts as. */
export function drawActor() {
  const me = person(world.me);
  const name = nameOf(world.me);
  const words = el("span", { class: "actor-words" },
    el("span", { class: "actor-label" }, "Acting as"), " ",
    el("span", { class: "actor-name" }, name), " ",
    el("span", { class: "actor-title" }, me ? aboutPerson(me) : ""));
  at("#act-as").replaceChildren(avatar(world.me, name), words, icon("down"));
  document.querySelectorAll(".timeline-link").forEach((one) => one.setAttribute("href", `/timeline?as=${encodeURIComponent(world.me)}`));
}

/** Makes the switch ready; `goAs(id)` changes the address. */
export function setUpActor(goAs) {
  at("#act-as").addEventListener("click", () => {
    const groups = [...actors()].map(([label, people]) => ({
      label,
      entries: people.map((one) => ({ value: one.id, name: nameOf(one.id), about: aboutPerson(one) })),
    }));
    pickList({ anchor: at("#act-as"), label: "Act as", groups, chosen: new Set([world.me]), onPick: ({ value }) => goAs(value) });
  });
}

function tick() {
  at("#clock-now").textContent = `${dateOf(now(), myZone(), { weekday: "short", day: "numeric", month: "short", year: "numeric" })}, ${timeOf(now())}`;
  at("#clock-now").setAttribute("datetime", new Date(now()).toISOString());
  at("#clock-zone").textContent = myZone();
}

/** Reminders go out in the morning: whoever leaps over mornings is told that theirs never came, and how to see them. */
function tellSkipped(days) {
  if (days < 2) return;
  const words = `Reminders for those ${days} days were skipped. Next time, use Play in the message log to see them.`;
  toast(words, "notice", { name: "Open", does: () => at("#timeline-link").click() });
}

/** Moves the clock; `node` is busy meanwhile. */
async function move(node, order) {
  if (node.getAttribute("aria-busy")) return;
  node.setAttribute("aria-busy", "true");
  const before = now();
  const toReminder = reminders.has(order.moment);
  try {
    const answer = await desk.moveClock(order);
    drawClock(answer.clock ?? answer);
    if (!toReminder) tellSkipped(Math.round((now() - before) / DAY));
    at("#clock-said").textContent = `The clock now says ${at("#clock-now").textContent}`;
  } catch (problem) {
    toast(problem.message, "trouble");
  } finally {
    node.removeAttribute("aria-busy");
  }
}

function moveButton(words, order, title = null) {
  const node = el("button", { type: "button", class: "clock-move", title, data: { move: order.moment ?? String(order.seconds) } }, words);
  node.addEventListener("click", (event) => {
    const stray = event.detail > 1 && lastMove !== node.dataset.move; // the second half of a double click, after the buttons changed places
    lastMove = node.dataset.move;
    if (!stray) move(node, order);
  });
  return node;
}

/** The moments further ahead, in a menu under one button. */
function laterButton(moments) {
  const node = el("button", { type: "button", class: "clock-move", "aria-haspopup": "menu", "aria-expanded": "false", data: { move: "later" } }, "Later…");
  const entries = moments.map(({ id, label, when }) => ({ name: label, about: when, data: { move: id } }));
  node.addEventListener("click", () => menu({ anchor: node, label: "Later", entries, onPick: (entry) => move(node, { moment: entry.data.move }) }));
  return node;
}

/** The moments ahead, soonest first: two buttons, the rest in a menu. */
function momentButtons(moments) {
  const told = (one) => ({ ...one, when: `${dateOf(Date.parse(one.at))}, ${timeOf(Date.parse(one.at))}` });
  const ahead = moments.map(told);
  const soon = ahead.slice(0, SOON).map((one) => moveButton(one.label, { moment: one.id }, `${one.label}: ${one.when}`));
  return ahead.length > SOON ? [...soon, laterButton(ahead.slice(SOON))] : soon;
}

/** Where the clock can be moved. What has not changed stays, for somebody may have its menu open. */
function drawMoves(moments) {
  const ahead = JSON.stringify([moments, myZone()]);
  if (ahead === drawn) return;
  drawn = ahead;
  reminders = new Set(moments.filter(({ label }) => label.startsWith("To the reminder")).map(({ id }) => id));
  const held = document.activeElement?.dataset?.move;
  at("#clock-moves").replaceChildren(...momentButtons(moments), ...STEPS.map(([words, seconds]) => moveButton(words, { seconds })));
  if (held) (at(`[data-move="${CSS.escape(held)}"]`) ?? at("#clock-moves button"))?.focus();
}

const toCome = (moments) => (moments ?? []).filter((one) => Date.parse(one.at) > now());

/** Shows the bot's clock and where it can be moved; null hides it. */
export function drawClock(clock) {
  at("#clock").hidden = !clock;
  document.body.classList.toggle("no-clock", !clock);
  world.clockShift = clock ? Date.parse(clock.now) - Date.now() : 0;
  if (!clock) return;
  tick();
  drawMoves(toCome(clock.moments));
  retellTimes();
  onMoved();
}

/** While the clock runs by itself, its face follows. */
export function followRun({ now: reached }) {
  if (!reached || at("#clock").hidden) return;
  followed += 1;
  world.clockShift = Date.parse(reached) - Date.now();
  tick();
}

/** One question at a time, so that no older answer is drawn over a newer. */
const look = coalesced(async () => {
  const [whole, before] = [moved, followed];
  moved = false;
  try {
    const answer = await desk.clock();
    const clock = answer.clock === undefined ? answer : answer.clock;
    if (!whole) drawMoves(toCome(clock?.moments));
    else if (followed === before) drawClock(clock);
    else refreshClock(); // a run went on meanwhile
  } catch {
    if (whole) drawClock(null);
  }
});

/** Asks where the clock stands now. */
export function refreshClock() {
  moved = true;
  return look();
}

/** Asks where the clock can be moved to now: whoever opens a decision or calls a meeting makes another moment. */
export function refreshMoments() {
  if (!at("#clock").hidden) look();
}

/** Keeps the clock going; `whenMoved` is called after each move. */
export function setUpClock(whenMoved) {
  onMoved = whenMoved;
  setInterval(tick, 5000);
  at("#clock-toggle").addEventListener("click", () => {
    const open = at("#clock").classList.toggle("open");
    at("#clock-toggle").setAttribute("aria-expanded", String(open));
  });
}
