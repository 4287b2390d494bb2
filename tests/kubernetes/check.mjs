// Checks each object of a Kubernetes manifest against its schema.
import { readFileSync } from "node:fs";
import { parseAllDocuments } from "yaml";

for (const document of parseAllDocuments(readFileSync(process.argv[2], "utf8"))) {
  const content = document.toJS();
  const models = await import(`kubernetes-models/${content.apiVersion}/${content.kind}`);
  new models[content.kind](content).validate();
  if (content.kind === "Service" && content.spec.publishNotReadyAddresses !== true) {
    throw new Error("nodes that start at the same time must reach one another before they are ready");
  }
  console.log(`${content.kind} ${content.metadata.name} follows its schema`);
}
