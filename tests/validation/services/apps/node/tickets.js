// Shows a ticket with its comments and attachments, and adds a reply in a transaction.
import { compute, databasePool, query, serve } from "./service.js";

const pool = databasePool();

serve((app) => {
  app.get("/tickets/:key", async (_request, response) => {
    await query(pool, "SELECT 1 AS ticket", 85);
    await Promise.all([
      query(pool, "SELECT 1 AS comments", 125),
      query(pool, "SELECT 1 AS attachments", 60),
    ]);
    compute(1.5);
    response.send("ok");
  });
  app.post("/tickets/:key/replies", async (_request, response) => {
    const client = await pool.connect();
    try {
      await client.query("BEGIN");
      await query(client, "SELECT 1 AS ticket", 85);
      await query(client, "INSERT INTO orders SELECT now()", 190);
      await client.query("COMMIT");
    } finally {
      client.release();
    }
    response.send("ok");
  });
});
