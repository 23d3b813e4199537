/** The app's Home: one page of blocks that the app publishes for each person. */

import { drawBlocks } from "../forms/blocks.js";
import * as desk from "../common/desk.js";
import { toast } from "../common/dialogs.js";
import { clear, coalesced, rememberFocus } from "../common/dom.js";
import { Form } from "../forms/form.js";
import { HOME, world } from "../common/world.js";

const at = (selector) => document.querySelector(selector);
let form = null;

function draw(view) {
  at("#no-home").hidden = Boolean(view);
  const box = at("#home-blocks");
  if (!view) {
    clear(box);
    return;
  }
  if (form?.target.view_id !== view.id) {
    form = new Form({ view_id: view.id }, view.state);
    clear(box);
  }
  const giveBack = rememberFocus();
  drawBlocks(box, view.blocks ?? [], form);
  giveBack();
}

/** Opens the Home: the app is told, and what it publishes is shown. */
export async function enterHome() {
  form = null;
  clear(at("#home-blocks"));
  at("#home-title").textContent = `${world.app.name} – Home`;
  at("#no-home").textContent = `${world.app.name} has nothing to show yet.`;
  try {
    await desk.openHome(world.me);
  } catch (problem) {
    toast(problem.message, "trouble");
  }
  await refreshHome();
}

/** Shows what the app has published. */
export const refreshHome = coalesced(async () => {
  if (world.place !== HOME) return;
  const me = world.me;
  const { view } = await desk.publishedHome(me);
  if (me === world.me && world.place === HOME) draw(view);
});
