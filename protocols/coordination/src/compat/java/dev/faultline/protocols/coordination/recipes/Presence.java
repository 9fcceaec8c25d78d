package dev.faultline.protocols.coordination.recipes;

import dev.faultline.protocols.coordination.Connection;
import dev.faultline.protocols.coordination.EntryPath;

/**
 * @deprecated Use {@link GroupMembershipRecipe}.
 */
@Deprecated
public final class Presence extends GroupMembershipRecipe {
  public Presence(Connection connection, EntryPath group) {
    super(connection, group);
  }
}
