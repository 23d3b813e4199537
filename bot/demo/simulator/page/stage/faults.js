/** Bad days behind the bot: its database, and the clock of its host. */

import * as desk from "../common/desk.js";
import { toast } from "../common/dialogs.js";
import { el, uid } from "../common/dom.js";

let known = { faults: [], fault: "" };
const place = el("fieldset", { id: "faults", hidden: true });

function row(one) {
  const about = uid("fault");
  const box = el("input", { type: "radio", name: "fault", class: "choice-box", checked: known.fault === one.id, "aria-describedby": about, data: { fault: one.id }, onChange: () => choose(one.id) });
  return el("label", { class: "choice" }, box, el("span", {}, el("span", { class: "choice-name" }, one.label), el("span", { class: "choice-about", id: about }, one.hint)));
}

function draw() {
  const well = { id: "", label: "No fault", hint: "Everything is recorded as usual." };
  place.hidden = !known.faults.length;
  place.replaceChildren(el("legend", {}, "Quorate’s database and server"), ...[well, ...known.faults].map(row));
}

async function told(answer) {
  try {
    known = await answer;
  } catch (problem) {
    if (known.faults.length) toast(problem.message, "trouble");
  }
  draw();
}

async function choose(fault) {
  place.setAttribute("aria-busy", "true");
  await told(desk.setFault(fault));
  place.removeAttribute("aria-busy");
  place.querySelector(`[data-fault="${known.fault}"]`)?.focus();
}

/** The part of the weather's panel in which the bot's own side is broken; it stays away where nothing can be. */
export function drawFaults() {
  told(desk.faults());
  return place;
}
