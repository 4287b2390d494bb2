namespace Custodian.Pkcs11.Operations;

/// <summary>Its answer has no fields. The arrival means that all is well.</summary>
internal sealed class ProbeOperation : HsmOperation<bool>
{
    public override FrameBuffer ToFrame() => new(FrameKind.Probe);

    public override bool Run(SessionLease lease) =>
        lease.Run(
            (session, keys) =>
            {
                SelfTest.Canary(session, keys);
                SelfTest.RecordKeyCanary(session, keys);
                return true;
            }
        );

    public override FrameBuffer WriteAnswer(FrameBuffer frame, bool answer) => frame;

    public override bool ReadAnswer(ref FrameReader answer) => true;
}
