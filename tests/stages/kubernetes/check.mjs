// Checks each object of a Kubernetes manifest against its schema.
import { readFileSync } from "node:fs";
import { parseAllDocuments } from "yaml";

const objects = parseAllDocuments(readFileSync(process.argv[2], "utf8")).map((document) => document.toJS());
const pod = objects.find((content) => content.spec?.template).spec.template;
const waitsUntilReady = pod.spec.containers[0].readinessProbe.httpGet.path !== "/livez";

for (const content of objects) {
  const models = await import(`kubernetes-models/${content.apiVersion}/${content.kind}`);
  new models[content.kind](content).validate();
  if (content.kind === "Service" && waitsUntilReady && content.spec.publishNotReadyAddresses !== true) {
    throw new Error("nodes that start at the same time must reach one another before they are ready");
  }
  const selector = content.spec?.selector ?? content.spec?.podSelector;
  if (selector && (selector.matchLabels ?? selector).app !== pod.metadata.labels.app) {
    throw new Error(`the ${content.kind} selects other pods`);
  }
  console.log(`${content.kind} ${content.metadata.name} follows its schema`);
}
