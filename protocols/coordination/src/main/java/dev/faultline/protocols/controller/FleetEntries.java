package dev.faultline.protocols.controller;

import dev.faultline.protocols.coordination.EntryPath;

/** What operators and controllers keep in the tree. */
final class FleetEntries {
  /** The release that the fleet shall run. */
  static final EntryPath WANTED = new EntryPath("/fleet/wanted");

  /** The latest version of that entry which more than half of the fleet has taken. */
  static final EntryPath DONE = new EntryPath("/fleet/done");

  /** Below it controllers stand in line. */
  static final EntryPath ELECTION = EntryPath.RECIPES.child("controller");

  private FleetEntries() {}
}
