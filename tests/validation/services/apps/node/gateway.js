// The helpdesk's entry point: authenticates a request, then passes it on.
import { setTimeout as sleep } from "node:timers/promises";
import { HOST, load, serve, settings } from "./service.js";

const http = load("http");
const agent = new http.Agent({ keepAlive: true });

function attempt(callee, method, path, timeoutMs) {
  return new Promise((resolve, reject) => {
    const options = {
      host: HOST,
      port: settings.ports[callee],
      method,
      path,
      agent,
      signal: AbortSignal.timeout(timeoutMs),
    };
    const request = http.request(options, (response) => {
      response
        .on("error", reject)
        .on(
          "end",
          response.statusCode === 200 ? resolve : () => reject(new Error(response.statusMessage)),
        );
      response.resume();
    });
    request.on("error", reject).end();
  });
}

async function call(callee, method, path) {
  const policy = settings.retries[callee] ?? { timeout_s: 30, attempts: 1 };
  for (let number = 1; number < policy.attempts; number++) {
    try {
      return await attempt(callee, method, path, 1000 * policy.timeout_s);
    } catch {
      await sleep(Math.random() * 100 * 2 ** (number - 1));
    }
  }
  return attempt(callee, method, path, 1000 * policy.timeout_s);
}

serve((app) => {
  app.get("/ticket/:key", async (request, response) => {
    await call("auth", "GET", `/sessions/${request.params.key}`);
    await call("tickets", "GET", `/tickets/${request.params.key}`);
    response.send("ok");
  });
  app.get("/reply/:key", async (request, response) => {
    await call("auth", "GET", `/sessions/${request.params.key}`);
    await call("tickets", "POST", `/tickets/${request.params.key}/replies`);
    response.send("ok");
  });
});
