/** The page's line to the rehearsal server: every question it can ask, and the stream of what happens. */

/** What went wrong, in words for people (`message`) and as the server's short code (`code`). */
export class DeskError extends Error {
  constructor(code, message) {
    super(message);
    this.code = code;
  }
}

async function ask(path, body) {
  const request = body === undefined ? {} : { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) };
  let answer;
  try {
    const response = await fetch(path, request);
    answer = await response.json();
  } catch {
    throw new DeskError("unreachable", "The demo isn’t responding. Check that it’s still running.");
  }
  if (answer.ok === false) {
    throw new DeskError(answer.error ?? "failed", answer.message || `That did not work (${answer.error ?? "no reason given"}).`);
  }
  return answer;
}

let answered = async () => {};

/** `show` is awaited after each tap and each line typed, before they are called done: the app may have opened a window. */
export function whenAnswered(show) {
  answered = show;
}

async function does(path, body) {
  const answer = await ask(path, body);
  await answered();
  return answer;
}

const query = (values) => new URLSearchParams(values).toString();

export const state = (as) => ask(`/desk/state?${query({ as })}`);
export const messages = (as, channel) => ask(`/desk/messages?${query({ as, channel })}`);
export const say = (body) => does("/desk/say", body);
export const act = (body) => does("/desk/action", body);
export const submit = (body) => ask("/desk/submit", body);

/** A file for a field of a form, which holds it as it is answered. */
export async function handIn(file) {
  const response = await fetch(`/desk/file?${query({ name: file.name })}`, { method: "POST", body: file });
  return (await response.json()).file;
}

export const closeView = (as, viewId) => ask("/desk/close", { as, view_id: viewId });
export const dismissViews = (as, viewId) => ask("/desk/dismiss", { as, view_id: viewId });
export const topView = (as) => ask(`/desk/view?${query({ as })}`);
export const openHome = (as) => ask("/desk/home", { as });
export const publishedHome = (as) => ask(`/desk/home?${query({ as })}`);
export const clock = () => ask("/desk/clock");
export const moveClock = (move) => ask("/desk/clock", move);
export const timeline = (after) => ask(`/desk/timeline?${query({ after })}`);
export const run = () => ask("/desk/play");
export const play = (order) => ask("/desk/play", order);
export const guide = (order) => ask("/desk/guide", order);
export const weather = () => ask("/desk/weather");
export const faults = () => ask("/desk/faults");
export const setFault = (fault) => ask("/desk/faults", { fault });
export const happen = (deed) => ask("/desk/channel", deed);
export const setWeather = (change) => ask("/desk/weather", change);

/** Listens to what happens for `as`; `onOpen` after each (re)connection. Answers a function that stops it. */
export function listen(as, { onEvent, onOpen, onLost }) {
  let source;
  let retry;
  const connect = () => {
    source = new EventSource(`/desk/events?${query({ as })}`);
    source.onopen = onOpen;
    source.onmessage = (event) => onEvent(JSON.parse(event.data));
    source.onerror = () => {
      onLost();
      if (source.readyState === EventSource.CLOSED) retry = setTimeout(connect, 1500);
    };
  };
  connect();
  return () => {
    clearTimeout(retry);
    source.close();
  };
}
