// Calls the workflows of workflows.py. The argument is the URL of the namespace.
import createClient from "openapi-fetch";
import type { components, paths } from "./loom.js";

type Models = components["schemas"];

const headers = { Authorization: `Bearer ${process.env.LOOM_API_KEY}` };
const loom = createClient<paths>({ baseUrl: process.argv[2], headers });
const path = { execution_id: "order-1" };
const query = { wait: "30s" };

function check<T>({ data, error }: { data?: T; error?: Models["Problem"] }): NonNullable<T> {
  if (!data) throw new Error(error?.detail);
  return data;
}

const startOrder = (id: string, delay?: string) =>
  loom.POST("/workflows/order", {
    params: { query: { id, delay } },
    body: {
      customer: 5000000000,
      line: { item: "tea", price: "0.10", size: "large", extras: [{ item: "milk", price: "0.20" }] },
      payment: { kind: "invoice", days: 30 },
      due: "2031-02-03T04:05:06Z",
    },
  });

async function awaitApproval(): Promise<Models["ApprovalMessage"]> {
  const stream = check(await loom.GET("/executions/{execution_id}/updates", { params: { path }, parseAs: "stream" }));
  let text = "";
  for await (const piece of stream.pipeThrough(new TextDecoderStream())) {
    text += piece;
    const found = /^event: approval\n(?:id: .*\n)?data: (.*)\n/m.exec(text);
    if (found) return JSON.parse(found[1]);
  }
  throw new Error("the stream has ended without an approval");
}

const started = check(await startOrder("order-1"));
console.log("started", started.id, started.status);
const { error } = await startOrder("order-1");
console.log("refused", error?.status, error?.code);

const address = { params: { path: { ...path, name: "address" } }, body: "Rome" };
check(await loom.POST("/executions/{execution_id}/send/{name}", address));
const key = String((await awaitApproval()).key);
console.log("approval", key);
check(await loom.POST("/executions/{execution_id}/decide/{key}", { params: { path: { ...path, key } }, body: true }));
const ended = check(await loom.GET("/executions/{execution_id}/result", { params: { path, query } }));
const receipt = ended.result as Models["OrderOutput"];
console.log("receipt", receipt.total, receipt.due, receipt.text);

console.log("sum", check(await loom.POST("/workflows/add", { params: { query }, body: [1, 2, 3] })).result);
console.log("name", check(await loom.POST("/workflows/größe", { params: { query } })).result);

const rerun = { params: { path }, body: { incarnation: "*", start_at: "address", dry_run: true } };
console.log("preview", check(await loom.POST("/executions/{execution_id}/rerun", rerun)).preview != null);
const later = check(await startOrder("order-2", "1h"));
const cancel = { params: { path: { execution_id: later.id } }, body: { reason: "lost" } };
console.log("cancelled", check(await loom.POST("/executions/{execution_id}/cancel", cancel)).status);

let count = 0;
let cursor: string | undefined;
do {
  const page = check(await loom.GET("/executions:short", { params: { query: { limit: 1, cursor } } }));
  count += page.items.length;
  cursor = page.cursor ?? undefined;
} while (cursor);
console.log("listed", count);
