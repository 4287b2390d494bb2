using Custodian.Server.Settings;

namespace Custodian.Vault.Service.Contents;

/// <summary>The settings <c>contents:s3:*</c>: the bucket that the replicas of a vault share.</summary>
internal sealed record S3Settings
{
    internal const string Section = "contents:s3";

    /// <summary>The systemd credential with the secret key.</summary>
    internal const string Credential = "s3-secret-key";

    /// <summary>The most that S3 takes in one PUT, in MiB.</summary>
    private const long LongestPutMib = 5 * 1024;

    internal required Uri Endpoint { get; init; }

    /// <summary>The region that requests are signed for. Default us-east-1, which stores without regions expect.</summary>
    internal required string Region { get; init; }

    internal required string Bucket { get; init; }

    /// <summary>Stands before the name of each object. It is empty, or ends with a slash.</summary>
    internal required string Prefix { get; init; }

    internal required string AccessKeyId { get; init; }

    /// <summary>Null if neither the setting nor the credential is there. Some commands need no key.</summary>
    internal SecretFile? SecretKey { get; init; }

    /// <summary>The only authorities that may have signed the store's certificate. Null for those of the system.</summary>
    internal string? CaFile { get; init; }

    /// <summary>How long an object stays after the last row that names it is gone. Default 35 days.</summary>
    internal required TimeSpan KeepDeleted { get; init; }

    /// <summary>A person's <see cref="UploadAllowance"/>, in quotas. 0 sets no limit.</summary>
    internal int UploadQuotas { get; init; }

    /// <summary>How long the store may be silent during a request. Default 20 s: devices wait 30 s for the vault.</summary>
    internal required TimeSpan Silence { get; init; }

    /// <summary>Returns null if none of the settings is there.</summary>
    /// <setting name="contents:s3:endpoint">Such as <c>https://s3.eu-central-1.amazonaws.com</c>. <c>http://</c> works only on
    /// loopback.</setting>
    /// <setting name="contents:s3:region">The bucket's region.</setting>
    /// <setting name="contents:s3:bucket">The bucket. Each vault needs a bucket or a folder of its own.</setting>
    /// <setting name="contents:s3:prefix">A folder in the bucket.</setting>
    /// <setting name="contents:s3:access_key_id">The access key. It must list, read, write and delete in the bucket.</setting>
    /// <setting name="contents:s3:secret_key_file" default="the systemd credential `s3-secret-key`">A file with the access key's secret.
    /// The vault reads it at its start, and looks for no other credentials.</setting>
    /// <setting name="contents:s3:ca_file" default="the system's authorities">The only certificates to trust for the store.</setting>
    /// <setting name="contents:s3:keep_deleted_days">How long a deleted content stays in the bucket. It must be longer than the age of your
    /// oldest backup of the database.</setting>
    /// <setting name="contents:s3:upload_quotas">How many times <c>quota:account_mib</c> a person may upload in a row. That allowance comes
    /// back evenly within <c>keep_deleted_days</c>, and so bounds the deleted contents in the bucket. 0 means no limit.</setting>
    /// <setting name="contents:s3:silence_s">How long the store may be silent during a request.</setting>
    internal static S3Settings? Read(SettingsReader settings, Quotas quotas)
    {
        if (!settings.HasSection(Section))
        {
            return null;
        }

        if (quotas.VersionBytes > LongestPutMib << 20)
        {
            settings.Mistake("quota:version_mib", $"is more than S3 takes in one request; at most {LongestPutMib} with {Section}");
        }

        return new S3Settings
        {
            Endpoint = ReadEndpoint(settings),
            Region = RequireWord(settings, "region", settings.Text($"{Section}:region", "us-east-1")),
            Bucket = RequireWord(settings, "bucket", settings.Required($"{Section}:bucket", "the name of the bucket")),
            Prefix = ReadPrefix(settings),
            AccessKeyId = ReadAccessKeyId(settings),
            SecretKey = SecretFile.Find(settings, $"{Section}:secret_key_file", Credential),
            CaFile = settings.OptionalPath($"{Section}:ca_file"),
            KeepDeleted = TimeSpan.FromDays(settings.Number($"{Section}:keep_deleted_days", 35, 0, 3650)),
            UploadQuotas = settings.Number($"{Section}:upload_quotas", 3, 0, 1000),
            Silence = TimeSpan.FromSeconds(settings.Number($"{Section}:silence_s", 20, 1, 600)),
        };
    }

    /// <summary>The message does not repeat the value: it can have a password in it.</summary>
    private static Uri ReadEndpoint(SettingsReader settings)
    {
        const string Setting = $"{Section}:endpoint";
        const string Form = "an address without a user and a path, such as https://s3.eu-central-1.amazonaws.com";
        string text = settings.Required(Setting, Form);
        Uri.TryCreate(text, UriKind.Absolute, out Uri? endpoint);
        if (endpoint is not { Scheme: "https" or "http", UserInfo: "", PathAndQuery: "/", Fragment: "" })
        {
            if (text.Length > 0)
            {
                settings.Mistake(Setting, $"is not {Form}");
            }

            return new Uri("https://invalid");
        }

        if (endpoint is { Scheme: "http", IsLoopback: false })
        {
            settings.Mistake(Setting, "begins with http://, which is allowed only on loopback; use https://");
        }

        return endpoint;
    }

    private static string ReadPrefix(SettingsReader settings)
    {
        if (settings.Optional($"{Section}:prefix") is not { } text)
        {
            return "";
        }

        string prefix = text.EndsWith('/') ? text[..^1] : text;
        if (!prefix.Split('/').All(IsWord))
        {
            settings.Mistake($"{Section}:prefix", $"is '{text}'; words of letters, digits, '.', '-' and '_', with a '/' between them");
        }

        return prefix + "/";
    }

    /// <summary>The message does not repeat the value: somebody may have put the secret key there.</summary>
    private static string ReadAccessKeyId(SettingsReader settings)
    {
        const string Setting = $"{Section}:access_key_id";
        string id = settings.Required(Setting, "the id of the access key");
        if (id.Any(letter => letter is <= ' ' or > '~' or ','))
        {
            settings.Mistake(Setting, "has a space, a comma or a letter outside ASCII");
        }

        return id;
    }

    private static string RequireWord(SettingsReader settings, string name, string text)
    {
        if (text.Length > 0 && !IsWord(text))
        {
            settings.Mistake($"{Section}:{name}", $"is '{text}'; letters, digits, '.', '-' and '_'");
        }

        return text;
    }

    private static bool IsWord(string text) =>
        text.Trim('.').Length > 0 && text.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '.' or '-' or '_');
}
