// Verifies a session's token, and reads its user with cache-aside.
import { compute, databasePool, HOST, load, query, serve, settings } from "./service.js";

const TTL_S = 300;
const Redis = load("ioredis");
const users = new Redis(settings.ports.redis, HOST);
const pool = databasePool();

serve((app) => {
  app.get("/sessions/:key", async (request, response) => {
    compute(3);
    const name = `item:${request.params.key}`;
    if ((await users.get(name)) === null) {
      await query(pool, "SELECT 1 AS account", 80);
      await users.set(name, 1, "EX", TTL_S);
    }
    response.send("ok");
  });
});
