package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Kind;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a number without a unit. */
record NumberCodec() implements Codec<Double> {
  /** Leaves out what only YAML or only Java takes for a number, such as .nan and 1f. */
  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?([0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)(?:[eE][+-]?[0-9]+)?");

  @Override
  public String what() {
    return "a number";
  }

  @Override
  public Double read(Value value) {
    Matcher decimal = DECIMAL.matcher(value.scalar(this, Kind.NUMBER));
    if (!decimal.matches()) {
      throw value.expected(what());
    }
    if (decimal.group(1).matches("[0.]+")) {
      return 0.0; // also for -0, which would not be equal to it in a record
    }
    double number = Double.parseDouble(decimal.group());
    if (number == 0 || Double.isInfinite(number)) {
      throw value.expected("0, or a number with a magnitude from 1e-323 to 1e308");
    }
    return number;
  }

  @Override
  public Tree write(Double value) {
    return Tree.number(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.types(List.of("number"));
  }
}
