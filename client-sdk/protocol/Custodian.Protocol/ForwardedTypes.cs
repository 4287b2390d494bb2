// These types were released in this assembly. Programs that were compiled against it find them in Custodian.Cryptography.
using System.Runtime.CompilerServices;
using Custodian.Protocol;

#pragma warning disable RS0041 // The compiler writes Equals(object) of a record struct without an annotation.

[assembly: TypeForwardedTo(typeof(AccountId))]
[assembly: TypeForwardedTo(typeof(AttemptId))]
[assembly: TypeForwardedTo(typeof(IdJsonConverter<>))]
[assembly: TypeForwardedTo(typeof(NodeId))]
[assembly: TypeForwardedTo(typeof(RecordId))]
[assembly: TypeForwardedTo(typeof(SetId))]
