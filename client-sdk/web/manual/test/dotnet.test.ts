import { expect, test } from "vitest";
import { describeTypes } from "../src/api/dotnet.js";

const xref = (uid: string) => `<xref href="${uid}" data-throw-if-not-resolved="false"></xref>`;

test("Describe_ATypeOfDocfx_HasItsCommentedMembersWithLinksAndExamples", () => {
  const method = { type: "Method", syntax: { content: "public void Open()" } };
  const { pages, contents } = describeTypes([
    [
      {
        uid: "Custodian.Box",
        type: "Class",
        name: "Box",
        namespace: "Custodian",
        summary: `Call ${xref("Custodian.Box.Open(System.Int32)")} with a ${xref("System.IO.Stream")}.`,
        remarks: '<pre><code class="lang-csharp">List&lt;Box&gt; boxes = [];</code></pre>',
      },
      { ...method, uid: "Custodian.Box.Open", name: "Open()", summary: "Opens it." },
      {
        ...method,
        uid: "Custodian.Box.Open(System.Int32)",
        name: "Open(int)",
        summary: "Opens a part.",
        exceptions: [{ type: "System.FormatException", description: "It is\nbroken." }],
      },
      { ...method, uid: "Custodian.Box.GetHashCode", name: "GetHashCode()" },
    ],
  ]);
  const page = pages.get("dotnet/Custodian.Box.md")!;

  expect(page).toContain("Call [`Open`](Custodian.Box.md#open) with a `Stream`.");
  expect(page).toContain("```csharp\nList<Box> boxes = [];\n```");
  expect(page).toMatch(/Opens it[^]*Opens a part[^]*- Throws `FormatException`: It is broken\./);
  expect(page.match(/^## .*/gm)).toEqual(["## Open"]);
  expect(pages.get("dotnet/Custodian.md")).toContain("- [`Box`](Custodian.Box.md)");
  expect(contents).toContain("(dotnet/Custodian.md)");
});
