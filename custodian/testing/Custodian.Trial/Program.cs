using Custodian.Trial;

Terminal.Program = "custodian-trial";
return await CommandProgram.RunAsync(TrialCommand.Build(), args, longestCall: TimeSpan.Zero);
