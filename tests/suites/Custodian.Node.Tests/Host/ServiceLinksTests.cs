using Custodian.Server.Settings;

namespace Custodian.Node.Tests.Host;

/// <summary>
/// Kubernetes sets environment variables for its Services. Some of their names may begin like those of the node's settings.
/// </summary>
public sealed class ServiceLinksTests : IDisposable
{
    private readonly SettingsFolder _settings = new();

    [Theory]
    [InlineData("CUSTODIAN")]
    [InlineData("CUSTODIAN_NODE_1")]
    [InlineData("CUSTODIAN_HSM")]
    public void Load_KubernetesNamesAService_StartsAnyway(string service)
    {
        Dictionary<string, string> variables = new()
        {
            [$"{service}_SERVICE_HOST"] = "10.0.0.11",
            [$"{service}_SERVICE_PORT"] = "8443",
            [$"{service}_SERVICE_PORT_GRPC"] = "8443",
            [$"{service}_PORT"] = "tcp://10.0.0.11:8443",
            [$"{service}_PORT_8443_TCP"] = "tcp://10.0.0.11:8443",
            [$"{service}_PORT_8443_TCP_PROTO"] = "tcp",
            [$"{service}_PORT_8443_TCP_PORT"] = "8443",
            [$"{service}_PORT_8443_TCP_ADDR"] = "10.0.0.11",
        };
        foreach ((string name, string value) in variables)
        {
            Environment.SetEnvironmentVariable(name, value);
        }

        try
        {
            _settings.Load();
        }
        finally
        {
            foreach (string name in variables.Keys)
            {
                Environment.SetEnvironmentVariable(name, null);
            }
        }
    }

    [Theory]
    [InlineData("CUSTODIAN_PORT", "8443")]
    [InlineData("CUSTODIAN_LISTEN", "tcp://10.0.0.11:8443")]
    [InlineData("CUSTODIAN_LIMITS__HANDSHAKE_S", "5")]
    public void Contains_VariableOfAnOperator_IsFalse(string name, string value) => Assert.False(ServiceLinks.Contains(name, value));

    public void Dispose() => _settings.Dispose();
}
