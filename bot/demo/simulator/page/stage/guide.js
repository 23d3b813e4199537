/** The guide: what to do next, as whom, with a button for what others would have to do. */

import * as desk from "../common/desk.js";
import { hushToasts, showInDialogs, toast } from "../common/dialogs.js";
import { coalesced, el } from "../common/dom.js";
import { nameOf, world } from "../common/world.js";

const AWAY = "first-steps-hidden";
const at = (selector) => document.querySelector(selector);
let known = null;
let running = false;
let goThere = () => {};

const there = () => !known.who || (known.who === world.me && known.place === world.place);

/** A button that waits for its answer. */
function act(words, does) {
  const node = el("button", { type: "button", class: "button primary", data: { role: "guide-act" } }, words);
  node.addEventListener("click", async () => {
    if (node.getAttribute("aria-busy")) return;
    node.setAttribute("aria-busy", "true"); // and not disabled, which would lose the focus
    try {
      await does();
    } catch (problem) {
      toast(problem.message, "trouble");
    }
    node.removeAttribute("aria-busy");
  });
  return node;
}

async function beginAnew() {
  await desk.guide({ do: "again" });
  localStorage.removeItem("acting-as");
  localStorage.removeItem(AWAY);
  at("#guide-words").textContent = "Restarting the demo…";
  const opened = async () => {
    const { guide } = await desk.guide();
    return guide?.number === 1 && !guide.title;
  };
  while (!(await opened().catch(() => false))) await new Promise((done) => setTimeout(done, 300));
  location.assign("/");
}

/** Starts a tour, and takes the visitor to where it begins. */
async function startTour(title) {
  try {
    take(await desk.guide({ do: "tour", title }));
  } catch (problem) {
    refreshGuide();
    throw problem;
  }
  hushToasts();
  goThere({ as: known.who, place: known.place });
}

/** Plays the other people's part. That can open a window, which the visitor should leave alone meanwhile. */
async function runStep(button) {
  running = true;
  drawGuide();
  try {
    known = (await desk.guide({ do: "step", button })).guide;
  } catch (problem) {
    refreshGuide();
    throw problem;
  } finally {
    running = false;
    drawGuide();
  }
}

function listActs() {
  if (!there()) return [act(known.who === world.me ? "Go there" : `Act as ${nameOf(known.who)}`, () => goThere({ as: known.who, place: known.place }))];
  const { button, mailbox } = known;
  const acts = button ? [act(button, () => runStep(button))] : [];
  if (mailbox) acts.unshift(el("a", { class: "button primary", href: mailbox, target: "_blank" }, "Open mailbox"));
  return acts;
}

function listTours() {
  return known.tours.map(({ title, done }) => {
    const node = act(title, () => startTour(title));
    node.classList.remove("primary");
    node.dataset.role = "guide-tour";
    if (done) node.append(el("span", { "aria-hidden": "true" }, " ✓"), el("span", { class: "visually-hidden" }, " (done)"));
    return node;
  });
}

/** Redraws only what has changed, so that a button keeps its focus and a screen reader doesn't repeat itself. */
function redraw(selector, nodes) {
  const print = JSON.stringify(nodes.map((node) => node.textContent ?? node));
  if (at(selector).dataset.print !== print) at(selector).replaceChildren(...nodes);
  at(selector).dataset.print = print;
}

/** The words for a dialog, which say so if the next thing to press is behind it. */
function wordsInDialog() {
  if (at("#guide").hidden || !(known.title || known.who === world.me)) return "";
  if (running) return "Guide: Wait a moment while the others take their turn.";
  const behind = known.button || known.tours.length || known.who !== world.me;
  return `Guide: ${known.words}${behind ? " Close this window to continue." : ""}`;
}

/** Whether a tour is on the screen, from its first step to its last words. */
export const isTouring = () => Boolean(known?.title) && !at("#guide").hidden;

/** Shows the step that comes next, where somebody is guided and has not put it away. */
export function drawGuide() {
  at("#guide").hidden = !known || localStorage.getItem(AWAY) !== null;
  at("#guide-back").hidden = !known || !at("#guide").hidden;
  document.body.classList.toggle("touring", isTouring());
  showInDialogs(wordsInDialog());
  if (!known) return;
  const focused = at("#guide").contains(document.activeElement) ? document.activeElement : null;
  const progress = known.number ? `Step ${known.number} of ${known.of}` : "";
  at("#guide-step").textContent = [known.title, progress].filter(Boolean).join(" · ") || "Tours";
  redraw("#guide-words", [known.words]);
  redraw("#guide-next", listActs());
  redraw("#guide-tours", listTours());
  at("#guide-tours").hidden = !known.tours.length;
  Object.assign(at("#guide-leave"), { hidden: !known.can_leave, textContent: known.title ? "Leave tour" : "Skip to the tours" });
  at("#guide-anew").hidden = !known.again;
  if (focused && (!focused.isConnected || focused.hidden)) (at("#guide-next button") ?? at("#guide-words")).focus();
}

function putAway() {
  localStorage.setItem(AWAY, "yes");
  drawGuide();
  at("#guide-back").focus();
  if (document.activeElement !== at("#guide-back")) at("#menu").focus(); // on a phone it is in the drawer
}

function take({ guide }) {
  known = guide;
  drawGuide();
}

/** Asks how far somebody has come. */
export const refreshGuide = coalesced(async () => {
  try {
    take(await desk.guide());
  } catch {
    // The demo is away or has a simulated fault, and the page says so elsewhere. The next event asks again.
  }
});

/** Something was said: perhaps that the step is done. */
export function followGuide() {
  if (known) refreshGuide();
}

/** Who the page opens as, when nobody was chosen yet: whoever takes the first step, or is on a tour. */
export async function firstInGuide() {
  await refreshGuide();
  return known?.number === 1 || known?.title ? known : null;
}

/** `go({as, place})` takes the page there. */
export function setUpGuide(go) {
  goThere = go;
  at("#guide-anew").addEventListener("click", beginAnew);
  at("#guide-leave").addEventListener("click", () => desk.guide({ do: "leave" }).then(take, (problem) => toast(problem.message, "trouble")));
  at("#guide-hide").addEventListener("click", putAway);
  at("#guide-back").addEventListener("click", () => {
    localStorage.removeItem(AWAY);
    drawGuide();
    at("#guide button:not([hidden])")?.focus();
  });
}
