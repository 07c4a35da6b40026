"""A chat in the browser, with tools, an approval and streamed words. It survives a reload and `kill -9` of its worker.
Its model is a function, so that it needs no network and no API key.

loom dev
loom run examples/chat.py
uvicorn --app-dir examples chat:app --timeout-graceful-shutdown 1

Open http://127.0.0.1:8000, and write "How is the weather in Brighton?" or "Book a train to Brighton".
"""

import asyncio
import os
from collections.abc import AsyncGenerator
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass
from datetime import timedelta
from typing import Annotated
from uuid import UUID, uuid4

import aiohttp
from fastapi import Body, FastAPI, Header, Request, Response
from fastapi.responses import HTMLResponse, JSONResponse, RedirectResponse, StreamingResponse

import loom
from loom.errors import LoomError, MessageTimeout

# --- The workflow -----------------------------------------------------------------------------------------------------


@dataclass
class Line:
    """A line of the conversation, by the `user`, the `model` or a `tool`. The model may ask for a tool with it."""

    role: str
    text: str
    tool: str | None = None
    city: str = ""


def make_up_reply(history: list[Line]) -> Line:
    """Stand in for a real model."""
    last, city = history[-1], history[-1].text.rstrip("?.! ").rpartition(" ")[2]
    if last.role == "tool":
        return Line("model", f"Here is what I found out for you: {last.text}.")
    if "weather" in last.text.lower():
        return Line("model", "Let me look that up.", "check_weather", city)
    if "book" in last.text.lower():
        return Line("model", "I can do that if you agree.", "book_train", city)
    asked = sum(line.role == "user" for line in history)
    return Line("model", f"That was your message number {asked}, and it said: {last.text}")


@loom.step
async def think(history: list[Line]) -> Line:
    """Ask the model, and pass on each word as it comes. After a crash, the page gets the words anew."""
    reply = make_up_reply(history)
    for word in reply.text.split():
        loom.this_step().report(f"{word} ")
        await asyncio.sleep(0.1)
    return reply


@loom.step
async def check_weather(city: str) -> Line:
    """Tools are steps: once recorded, they never run again."""
    return Line("tool", f"it is sunny in {city}")


@loom.step
async def book_train(city: str) -> Line:
    """A real one would send `loom.this_step().idempotency_key` to the railway."""
    return Line("tool", f"your train to {city} is booked")


async def use_tool(ctx: loom.Context, call: Line) -> Line:
    """Run the tool that the model has asked for. A booking waits for the user's approval, without a worker."""
    if call.tool == "check_weather":
        return await check_weather(call.city)
    ctx.set_status("waiting for your approval")
    with suppress(MessageTimeout):
        if await ctx.approval("booking", show=f"Book a train to {call.city}?", timeout=timedelta(days=1)):
            return await book_train(call.city)
    return Line("tool", "nothing was booked")


@loom.workflow
async def chat(ctx: loom.Context, history: list[Line]) -> None:
    """Answer one message, then continue as new with the last 40 lines. So the event log never fills up."""
    ctx.set_status("your turn")
    history.append(Line("user", await ctx.receive("say", type=str)))
    await ctx.emit("said", history[-1].text)
    while history[-1].role != "model":
        ctx.set_status("thinking")
        history.append(await think(history))
        if history[-1].tool:
            history.append(await use_tool(ctx, history[-1]))
    ctx.continue_as_new(history[-40:])


# --- The server: it holds the API key, and the browser only talks to it -----------------------------------------------
# Whoever knows the random address of a chat may use it. If you have logins, check the user in each route.

URL, KEY = os.environ.get("LOOM_URL", "http://127.0.0.1:7300"), os.environ.get("LOOM_API_KEY")
client = loom.Client(URL)


@asynccontextmanager
async def connect(app: FastAPI) -> AsyncGenerator[None, None]:
    """Open the connections to Loom. Each page needs one for its stream, which is never silent for 30 seconds."""
    app.state.streams = aiohttp.ClientSession(
        connector=aiohttp.TCPConnector(limit=0),
        timeout=aiohttp.ClientTimeout(sock_connect=10, sock_read=30),
        headers={"Authorization": f"Bearer {KEY}"} if KEY else {},
    )
    async with client, app.state.streams:
        yield


app = FastAPI(lifespan=connect)


@app.exception_handler(LoomError)
async def report_error(request: Request, error: LoomError) -> Response:
    """Answer with the error's own status, such as 409 for a second decision."""
    return JSONResponse({"error": error.title}, error.status)


@app.get("/")
async def begin_chat() -> Response:
    """Lead to a new chat. Its workflow starts with the first message."""
    return RedirectResponse(f"{uuid4()}/")


@app.get("/{id}/")
async def show_page(id: UUID) -> Response:
    """Send an empty page. The stream fills it, also after a reload."""
    return HTMLResponse(PAGE)


@app.post("/{id}/say")
async def say(id: UUID, text: Annotated[str, Body(max_length=4000)], message: Annotated[UUID, Body()]) -> None:
    """Pass a message on. If the page sends the same one again, the workflow still gets it once."""
    await client.send(f"chat-{id}", "say", text, id=str(message), start=chat, args=([],))


@app.post("/{id}/decide")
async def decide(id: UUID, key: Annotated[str, Body()], granted: Annotated[bool, Body()]) -> None:
    """Pass a decision on. No worker has to run for this."""
    await client.decide(f"chat-{id}", key, granted)


@app.get("/{id}/updates")
async def relay_updates(id: UUID, last_event_id: Annotated[str | None, Header()] = None) -> Response:
    """Relay the stream. If it breaks off, the browser connects again and names the last message that it has."""
    address = f"{URL}/v1/namespaces/{client.namespace}/executions/chat-{id}/updates?wait_for_start=true"
    resume = {"Last-Event-ID": last_event_id} if last_event_id else {}

    async def copy() -> AsyncGenerator[bytes, None]:
        with suppress(aiohttp.ClientConnectionError, aiohttp.ClientPayloadError, TimeoutError):
            async with app.state.streams.get(address, headers=resume, raise_for_status=True) as response:
                async for piece in response.content.iter_any():
                    yield piece

    return StreamingResponse(copy(), media_type="text/event-stream", headers={"X-Accel-Buffering": "no"})


# --- The page ---------------------------------------------------------------------------------------------------------

PAGE = """<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Chat</title>
<style>
  body { font: 1rem/1.5 system-ui; max-width: 40rem; margin: 2rem auto; padding: 0 1rem; color-scheme: light dark }
  main p { width: fit-content; padding: .4rem .8rem; border-radius: .8rem; background: #8882 }
  main .user { margin-left: auto; background: #48f4 }
  main .tool, main .note, output { background: none; opacity: .7; font-size: .85rem }
  form { display: flex; gap: .5rem } input { flex: 1 } input, button { font: inherit } p button { margin-left: .5rem }
</style>
<main aria-live="polite"></main>
<form><input aria-label="Message" maxlength="4000" autofocus required> <button>Send</button></form>
<output></output>
<script type="module">
const [main, form, input, output] = ["main", "form", "input", "output"].map(name => document.querySelector(name));
const lines = new Map(), words = new Map();

// Each line has an id, so a message that comes twice changes nothing.
function show(id, role, text) {
  if (!lines.has(id)) lines.set(id, main.appendChild(document.createElement("p")));
  Object.assign(lines.get(id), { className: role, textContent: text }).scrollIntoView({ block: "nearest" });
  return lines.get(id);
}

async function post(path, body) {
  const request = { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) };
  const isSent = await fetch(path, request).then(response => response.ok, () => false);
  if (!isSent) output.value = "That didn't work. Please try again.";
  return isSent;
}

const handlers = {
  emit: ({ run, seq, payload }) => show(`said ${run} ${seq}`, "user", payload),
  report({ step, start, values }) {
    words.set(step, (words.get(step) ?? []).slice(0, start).concat(values));
    show(step, "model writing", words.get(step).join(""));
  },
  step: ({ step, result, failure }) => show(step, result?.role ?? "note", result?.text ?? failure.message),
  approval({ key, show: question }) {
    const line = show(key, "approval", question);
    for (const [textContent, granted] of [["Yes", true], ["No", false]]) {
      const onclick = () => post("decide", { key, granted });
      line.append(Object.assign(document.createElement("button"), { textContent, onclick }));
    }
  },
  decision: ({ key, decision }) => show(key, "note", decision ? "Approved" : "Not approved"),
  status: ({ status, value }) => (output.value = status === "blocked" ? "something is broken" : (value ?? status)),
  skipped: ({ first_run }) => show(`skipped ${first_run}`, "note", "Some older messages were deleted."),
};

function listen() {
  const updates = new EventSource("updates");
  for (const [type, handle] of Object.entries(handlers)) {
    updates.addEventListener(type, ({ data }) => handle(JSON.parse(data)));
  }
  updates.addEventListener("end", () => updates.close());
  // It connects again by itself, except after a status such as a proxy's 502.
  updates.onerror = () => updates.readyState === EventSource.CLOSED && setTimeout(listen, 2000);
}

let message = crypto.randomUUID();
input.oninput = () => (message = crypto.randomUUID());
form.onsubmit = async event => {
  event.preventDefault();
  const text = input.value;
  if ((await post("say", { text, message })) && input.value === text) form.reset();
};
listen();
</script>
"""
