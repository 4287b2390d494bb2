using Custodian.Fuzzing;
using Custodian.Fuzzing.Targets;
using SharpFuzz;

Dictionary<string, Lazy<Target>> targets = new()
{
    ["header"] = new(() => new HeaderTarget()),
    ["envelope"] = new(() => new EnvelopeTarget()),
    ["payload"] = new(() => new PayloadTarget()),
    ["login-token"] = new(() => new LoginTokenTarget()),
    ["key-token"] = new(() => new KeyTokenTarget()),
    ["continued-token"] = new(() => new ContinuedTokenTarget()),
    ["jws"] = new(() => new JwsTarget()),
    ["jwe-direct"] = new(() => new DirectJweTarget()),
    ["jwe-reader"] = new(() => new ReaderJweTarget()),
    ["signed-note"] = new(() => new SignedNoteTarget()),
    ["note-key"] = new(() => new NoteKeyTarget()),
    ["set-file"] = new(() => new SetFileTarget()),
    ["sheet-code"] = new(() => new SheetCodeTarget()),
    ["export-list"] = new(() => new ExportListTarget()),
};

switch (args)
{
    case ["list"]:
        Console.WriteLine(string.Join('\n', targets.Keys));
        return 0;

    case ["instrument", var folder]:
        Coverage.Instrument(folder);
        return 0;

    case ["seeds", var name, var folder] when targets.TryGetValue(name, out Lazy<Target>? target):
        Directory.CreateDirectory(folder);
        foreach ((int number, byte[] seed) in target.Value.Seeds().Index())
        {
            File.WriteAllBytes(Path.Combine(folder, $"seed-{number}"), seed);
        }

        return 0;

    case ["fuzz", var name] when targets.TryGetValue(name, out Lazy<Target>? target):
        // The target runs in a child process, so the search goes on after a hang or a stack overflow.
        Fuzzer.OutOfProcess.Run(stream =>
        {
            using MemoryStream input = new();
            stream.CopyTo(input);
            target.Value.Accepts(input.ToArray());
        });
        return 0;

    case ["replay", var name, .. var files] when targets.TryGetValue(name, out Lazy<Target>? target):
        return Replay(target, files);

    default:
        Console.Error.WriteLine("usage: list | instrument FOLDER | seeds TARGET FOLDER | fuzz TARGET | replay TARGET FILE...");
        return 2;
}

static int Replay(Lazy<Target> lazy, string[] files)
{
    // Instrumented code cannot run before it has counters.
    Coverage coverage = new();
    Target target = lazy.Value;
    (int accepted, int findings) = (0, 0);
    foreach (string file in files)
    {
        byte[] input = File.ReadAllBytes(file);
        try
        {
            accepted += coverage.Count(() => target.Accepts(input)) ? 1 : 0;
        }
        catch (Exception finding)
        {
            Console.Error.WriteLine($"{file}: {finding}");
            findings++;
        }
    }

    Console.WriteLine($"accepted {accepted} edges {coverage.Edges} findings {findings}");
    return findings == 0 ? 0 : 1;
}
