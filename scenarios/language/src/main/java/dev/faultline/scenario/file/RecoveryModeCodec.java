package dev.faultline.scenario.file;

import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.simulation.HealingPolicy;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Codec for what is healed after the fault phase: {@code true}, {@code false} or {@code core}. */
final class RecoveryModeCodec implements Codec<HealingPolicy> {
  private static final String CORE = "core";

  private static final EnumCodec<String> WORDS = EnumCodec.of(List.of("true", "false", CORE));

  @Override
  public String what() {
    return WORDS.what();
  }

  @Override
  public HealingPolicy read(Value value) {
    return switch (WORDS.read(value)) {
      case CORE -> HealingPolicy.CORE;
      case "true" -> HealingPolicy.ALL;
      default -> HealingPolicy.NONE;
    };
  }

  @Override
  public Tree write(HealingPolicy value) {
    return switch (value) {
      case NONE -> Tree.truth(false);
      case ALL -> Tree.truth(true);
      case CORE -> Tree.text(CORE);
    };
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(List.of(Codecs.BOOLEAN.schema(schemas), schemas.words(List.of(CORE))));
  }
}
