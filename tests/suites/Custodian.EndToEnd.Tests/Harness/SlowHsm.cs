using System.Globalization;
using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>
/// A PKCS#11 module that passes all calls to SoftHSM, but delays each C_DeriveKey, as an HSM behind a network does. Every Prepare and
/// Evaluate needs one such call. So the module limits the node's speed in the same way on every machine. Files beside the module cause
/// faults. With <c>silence</c>, one C_DeriveKey removes the file and never returns. With <c>greed</c>, it also takes
/// 256 MiB of memory. With <c>broken</c>, all calls fail. A file that is named after a point holds the call with that point back.
/// </summary>
internal sealed class SlowHsm : IDisposable
{
    // CK_FUNCTION_LIST is a version, padded to eight bytes, and 68 pointers; C_DeriveKey is the 63rd.
    // CK_ECDH1_DERIVE_PARAMS has five words. The last two are the length and the address of the point, which ends with x and y.
    private const string Source = """
        #include <dlfcn.h>
        #include <stdio.h>
        #include <stdlib.h>
        #include <string.h>
        #include <sys/mman.h>
        #include <time.h>
        #include <unistd.h>
        typedef unsigned long (*function)();
        struct list { void *version; function at[68]; };
        static struct list slow;
        static function derive;
        static void *volatile kept;
        static void wait_while_held(void **mechanism)
        {
            void **parameters = mechanism[1];
            unsigned char *x = (unsigned char *)parameters[4] + (unsigned long)parameters[3] - 64;
            char name[65], ordered[4096], held[4096];
            for (int i = 0; i < 32; i++)
                sprintf(name + 2 * i, "%02x", x[i]);
            snprintf(ordered, sizeof ordered, "%s/%s.ordered", FOLDER, name);
            snprintf(held, sizeof held, "%s/%s.held", FOLDER, name);
            if (rename(ordered, held) == 0)
                while (access(held, F_OK) == 0)
                    usleep(10000);
        }
        static unsigned long derive_slowly(unsigned long session, void *mechanism, unsigned long base, void *template, unsigned long count, void *key)
        {
            struct timespec wait = { 0, DELAY_MS * 1000000L };
            nanosleep(&wait, 0);
            wait_while_held(mechanism);
            while (unlink(SILENCE) == 0)
                for (;;) pause();
            if (unlink(GREED) == 0) {
                kept = aligned_alloc(2 << 20, 256 << 20);
                madvise(kept, 256 << 20, MADV_HUGEPAGE);
                memset(kept, 1, 256 << 20);
                for (;;) pause();
            }
            if (access(BROKEN, F_OK) == 0)
                return 0x30;
            return derive(session, mechanism, base, template, count, key);
        }
        unsigned long C_GetFunctionList(struct list **out)
        {
            unsigned long (*real)(struct list **) = dlsym(dlopen(REAL, RTLD_NOW), "C_GetFunctionList");
            struct list *found;
            unsigned long result = real(&found);
            memcpy(&slow, found, sizeof slow);
            derive = slow.at[62];
            slow.at[62] = (function)derive_slowly;
            *out = &slow;
            return result;
        }
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("custodian-hsm-").FullName;

    private SlowHsm() { }

    /// <summary>The path of the module, for <c>hsm:module</c>.</summary>
    internal string Module => Path.Combine(_folder, "slow-hsm.so");

    private string Silence => Path.Combine(_folder, "silence");

    private string Greed => Path.Combine(_folder, "greed");

    private string Broken => Path.Combine(_folder, "broken");

    /// <summary>Compiles the module.</summary>
    internal static async Task<SlowHsm> MakeAsync(TimeSpan delay)
    {
        var hsm = new SlowHsm();
        string source = Path.Combine(hsm._folder, "slow-hsm.c");
        await File.WriteAllTextAsync(source, Source);
        Installed.Require("/usr/include/dlfcn.h");
        Expect.Success(
            await ChildProcess.RunAsync(
                "cc",
                [
                    "-std=gnu11",
                    "-shared",
                    "-fPIC",
                    "-o",
                    hsm.Module,
                    source,
                    $"-DREAL=\"{NodeProcess.SoftHsm}\"",
                    string.Create(CultureInfo.InvariantCulture, $"-DDELAY_MS={(long)delay.TotalMilliseconds}"),
                    $"-DFOLDER=\"{hsm._folder}\"",
                    $"-DSILENCE=\"{hsm.Silence}\"",
                    $"-DGREED=\"{hsm.Greed}\"",
                    $"-DBROKEN=\"{hsm.Broken}\"",
                ]
            )
        );
        return hsm;
    }

    /// <summary>Sends a new attempt, and returns when the module holds its C_DeriveKey back. The node has charged it by then.</summary>
    internal async Task<HeldEvaluation> HoldAsync(SoloRecord record)
    {
        SoloRecord.Attempt attempt = record.NewAttempt();
        string name = Path.Combine(_folder, Convert.ToHexStringLower(attempt.Blinded.Bytes.Span));
        await File.WriteAllTextAsync($"{name}.ordered", "");
        var held = new HeldEvaluation(attempt, record.EvaluateAsync(attempt), $"{name}.held");
        await Eventually.HoldsAsync(() => File.Exists(held.Gate) || held.Call.ResponseAsync.IsCompleted);
        Assert.True(File.Exists(held.Gate), $"the call did not reach the module: {held.Call.ResponseAsync.Exception}");
        return held;
    }

    /// <summary>Makes the next C_DeriveKey hang.</summary>
    internal void FallSilent() => File.WriteAllText(Silence, "");

    /// <summary>Makes the next C_DeriveKey take much memory and hang. So a charged call is under way when the process ends.</summary>
    internal void TakeMemory() => File.WriteAllText(Greed, "");

    /// <summary>Makes every C_DeriveKey fail with CKR_DEVICE_ERROR until <see cref="Repair"/>.</summary>
    internal void Break() => File.WriteAllText(Broken, "");

    /// <summary>Ends <see cref="Break"/>.</summary>
    internal void Repair() => File.Delete(Broken);

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}

/// <summary>An Evaluate that waits inside a <see cref="SlowHsm"/> as long as the file <paramref name="Gate"/> exists.</summary>
internal sealed record HeldEvaluation(SoloRecord.Attempt Attempt, AsyncUnaryCall<EvaluateResponse> Call, string Gate)
{
    internal void Release() => File.Delete(Gate);
}
