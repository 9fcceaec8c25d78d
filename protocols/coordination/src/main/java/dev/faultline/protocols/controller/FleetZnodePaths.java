package dev.faultline.protocols.controller;

import dev.faultline.protocols.coordination.EntryPath;

/** The paths in the coordination tree that operators and controllers use. */
final class FleetZnodePaths {
  /** Holds the release that the fleet should run. */
  static final EntryPath DESIRED = new EntryPath("/fleet/wanted");

  /** Holds the latest version of the desired release that a majority of workers has applied. */
  static final EntryPath APPLIED = new EntryPath("/fleet/done");

  /** The parent of the controllers' election entries. */
  static final EntryPath ELECTION = EntryPath.RECIPES.child("controller");

  private FleetZnodePaths() {}
}
