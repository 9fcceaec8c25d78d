package dev.faultline.protocols.services;

import dev.faultline.values.AbbreviatedLists;
import java.util.List;

/** Lists pods, hosts or edges in a sentence. */
public final class NameLists {
  private static final int MAX_NAMES = 6;

  private NameLists() {}

  /** Returns the first few, and the number of the others. */
  public static String inLine(List<?> names) {
    return AbbreviatedLists.inLine(names, MAX_NAMES, Object::toString);
  }
}
