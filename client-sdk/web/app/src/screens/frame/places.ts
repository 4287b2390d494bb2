import { FolderLock, History, Share2, ShieldCheck, Users } from "lucide-react";
import { Activity } from "../activity/activity.js";
import { Contacts } from "../contacts/contacts.js";
import { Protection } from "../protection/protection.js";
import { Shared } from "../shared/shared.js";
import { Items } from "../items/items.js";

/** The first part of a route names one of these. Its screen reads the rest. The items have `things`, which bookmarks may hold. */
export const PLACES = {
  things: { icon: FolderLock, screen: Items },
  shared: { icon: Share2, screen: Shared },
  contacts: { icon: Users, screen: Contacts },
  activity: { icon: History, screen: Activity },
  protection: { icon: ShieldCheck, screen: Protection },
};

export type Place = keyof typeof PLACES;

export function placeOf(name = ""): Place {
  return Object.hasOwn(PLACES, name) ? (name as Place) : "things";
}
