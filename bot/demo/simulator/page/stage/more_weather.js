/** More faults: any of the server's rules, on any method, as often as wanted; and those that are in force. */

import { el } from "../common/dom.js";

const KINDS = {
  call: {
    html: "Slack answers with a web page (HTML)",
    cut_off: "Slack's response is cut short",
    dropped: "The connection drops before Slack has read the call",
    answer_lost: "Slack accepts, but its response is lost",
    double_accept: "Slack does it twice",
    error: "Slack returns the error below",
    server_error: "Slack answers with an error (500)",
    rate_limited: "Slack refuses for a second (429)",
    latency: "Slack takes a second longer",
  },
  delivery: {
    reorder: "Out of order: the next one arrives first",
    drop: "Never delivered",
    silent: "Delivered, but not acknowledged",
    disconnect: "Every socket is disconnected first",
    duplicate: "Delivered twice",
    delay: "A second late",
    wrong_signature: "Signed wrongly (HTTP)",
    skewed_timestamp: "Signed ten minutes ago (HTTP)",
  },
  form: {
    sent_again: "Submitted twice after a timeout",
    stale_state: "Submitted with the previous screen's answers",
  },
};
const METHODS = {
  call: ["*", "chat.*", "chat.postMessage", "chat.update", "views.*", "views.open", "views.update", "views.publish", "conversations.*", "users.*", "response_url"],
  delivery: ["*", "interactive", "slash_commands", "events_api"],
  form: ["*"],
};
const OFTEN = { always: ["every time", {}], third: ["one in three", { probability: 1 / 3 }], tenth: ["one in ten", { probability: 0.1 }], once: ["once", { count: 1 }] };
const KEYS = ["on", "kind", "method", "count", "probability", "skip", "seconds", "status", "code", "times", "accepted"];

let open = false; // the panel is drawn anew after each change: what was chosen stays
const chosen = { what: "call html", method: "*", often: "always", code: "internal_error", channel: "" };

/** A rule in force, as it was asked for. */
export const again = (rule) => Object.fromEntries(KEYS.map((key) => [key, rule[key]]));

const choice = (value, words, now) => el("option", { value, selected: value === now }, words);
const group = (label, on) => el("optgroup", { label }, Object.entries(KINDS[on]).map(([kind, words]) => choice(`${on} ${kind}`, words, chosen.what)));

function labelled(words, control) {
  return el("label", { class: "more-field" }, el("span", {}, words), control);
}

function inForce(rules, change) {
  const same = (one, rule) => JSON.stringify(again(one)) === JSON.stringify(again(rule));
  const without = (rule) => change((now) => {
    const at = now.findIndex((one) => same(one, rule));
    return { clear: true, add: now.filter((_, place) => place !== at).map(again) };
  });
  const line = (rule) => {
    const kind = rule.kind === "error" ? `Slack says ${rule.code}` : KINDS[rule.on][rule.kind];
    const words = `${kind}: ${rule.method === "*" ? "all" : rule.method}, happened ${rule.happened} ${rule.happened === 1 ? "time" : "times"}`;
    return el("li", {}, el("span", {}, words), el("button", { type: "button", class: "button", "aria-label": `Stop: ${words}`, onClick: () => without(rule) }, "Stop"));
  };
  return rules.length ? el("ul", { class: "more-rules", "aria-label": "In force" }, rules.map(line)) : null;
}

/** The part of the panel in which any rule is put together; `change` sends an order to the desk. */
export function drawMore(rules, change) {
  const on = () => chosen.what.split(" ")[0];
  const methods = () => METHODS[on()].map((name) => choice(name, name === "*" ? "all" : name, chosen.method));
  const method = el("select", { onChange: () => (chosen.method = method.value) }, methods());
  const pick = () => {
    chosen.what = what.value;
    method.replaceChildren(...methods());
    chosen.method = method.value;
  };
  const what = el("select", { onChange: pick }, group("When the bot calls Slack", "call"), group("When Slack delivers to the bot", "delivery"), group("When someone submits a form", "form"));
  const often = el("select", { onChange: () => (chosen.often = often.value) }, Object.entries(OFTEN).map(([id, [words]]) => choice(id, words, chosen.often)));
  const code = el("input", { type: "text", value: chosen.code, spellcheck: "false", onChange: () => (chosen.code = code.value.trim() || "internal_error") });
  const add = () => {
    const kind = what.value.split(" ")[1];
    const rule = { on: on(), kind, method: method.value, ...OFTEN[often.value][1], ...(kind === "error" ? { code: chosen.code } : {}) };
    return change(() => ({ add: [rule] }));
  };
  const box = el("details", { class: "more-weather", open, onToggle: () => (open = box.open) },
    el("summary", {}, "More faults"),
    labelled("What happens", what), labelled("To which", method), labelled("How often", often), labelled("Error code", code),
    el("button", { type: "button", class: "button", onClick: add }, "Add it"),
    inForce(rules, change));
  return box;
}

/** What can happen to a channel while the bot looks on; `happens` tells the desk. */
export function drawChannels(channels, happens) {
  const now = channels.find((one) => one.id === chosen.channel) ?? channels[0];
  if (!now) return null;
  const which = el("select", { onChange: () => (chosen.channel = which.value) }, channels.map((one) => choice(one.id, `#${one.name}${one.archived ? ", archived" : ""}${one.shared ? ", shared" : ""}`, now.id)));
  const deed = (what, words) => el("button", { type: "button", class: "button", onClick: () => happens({ channel: which.value, what }) }, words);
  return el("fieldset", {}, el("legend", {}, "A channel"), labelled("Which channel", which),
    deed("archive", "Archive it"), deed("restore", "Restore it"), deed("share", "Share it with another organisation"));
}
