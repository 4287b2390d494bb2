/** For the build of the web app: writes its help into the folder that the first argument names. */
import { readRepository, writeFiles } from "./disk.ts";
import { renderHelp } from "./help.ts";

writeFiles(process.argv[2] as string, renderHelp(readRepository));
