package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Kind;
import tools.jackson.databind.node.ObjectNode;

/** Codec for an integer within inclusive bounds. */
record IntegerCodec(long least, long most) implements Codec<Long> {
  @Override
  public String what() {
    if (least <= Integer.MIN_VALUE && most >= Integer.MAX_VALUE) {
      return "a whole number";
    }
    return most >= Integer.MAX_VALUE ? "a whole number of at least " + least : range();
  }

  @Override
  public Long read(Value value) {
    String text = value.scalar(this, Kind.NUMBER);
    if (!text.matches("[+-]?[0-9]+")) {
      throw value.expected(what());
    }
    try {
      long number = Long.parseLong(text);
      if (number >= least && number <= most) {
        return number;
      }
    } catch (NumberFormatException beyond64Bits) {
      // Reported below, like any other number that is out of range.
    }
    // Otherwise what() leaves out the limits of the type, which are of no interest.
    boolean isHuge = text.length() >= Integer.toString(Integer.MAX_VALUE).length();
    throw value.expected(isHuge ? range() : what());
  }

  private String range() {
    return "a whole number from " + least + " to " + most;
  }

  @Override
  public Tree write(Long value) {
    return Tree.number(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.whole(least, most);
  }
}
