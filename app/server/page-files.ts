// Serves the built page. Files with a content hash in their name are cached as immutable; the others are revalidated
// each time. The build puts compressed copies (.gz) beside them.
import { existsSync } from "node:fs";
import { join } from "node:path";
import fastifyStatic from "@fastify/static";
import type { FastifyInstance } from "fastify";

/** Assets that a browser never renders as a document. */
const assetPattern = /\.(?:js|css|woff2)$/;

/** Headers that an immutable asset does not need. */
const unneededAssetHeaders = [
  "Content-Security-Policy",
  "Permissions-Policy",
  "Cross-Origin-Opener-Policy",
  "ETag",
  "Last-Modified",
  "Accept-Ranges",
];

/** Matches the content hash that esbuild puts before the extension: "main-5QX7KDPL.js". */
const hashedNamePattern = /-[A-Z0-9]{8}\.\w+(?:\.map)?$/;

export async function pageRoutes(app: FastifyInstance, folder: string): Promise<void> {
  if (!existsSync(join(folder, "index.html"))) {
    app.get("/", async (_request, reply) =>
      reply.code(503).type("text/plain; charset=utf-8").send("The page is not built yet: npm run build makes it.\n"),
    );
    return;
  }
  await app.register(async (scope) => {
    scope.addHook("onSend", async (request, reply, payload) => {
      const path = request.url.split("?", 1)[0] ?? "";
      const isImmutable = reply.statusCode < 400 && hashedNamePattern.test(path);
      if (isImmutable && assetPattern.test(path)) for (const name of unneededAssetHeaders) reply.removeHeader(name);
      reply.header("Cache-Control", isImmutable ? "private, max-age=31536000, immutable" : "no-cache");
      return payload;
    });
    await scope.register(fastifyStatic, { root: folder, preCompressed: true, cacheControl: false });
  });
}
