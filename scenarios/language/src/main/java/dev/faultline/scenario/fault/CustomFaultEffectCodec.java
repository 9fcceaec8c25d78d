package dev.faultline.scenario.fault;

import dev.faultline.fault.CustomFaultEffect;
import dev.faultline.fault.Effect;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;

/** Derives the codec of an {@link CustomFaultEffect} from its record. */
public final class CustomFaultEffectCodec {
  private CustomFaultEffectCodec() {}

  /** Returns a codec with a key for each component; {@code target} may name servers and clients. */
  public static <E extends Record & CustomFaultEffect> Codec<Effect> of(
      Class<E> type, Codecs codecs) {
    return codecs
        .record(type)
        .with("target", TargetCodec.nodes(codecs))
        .as(
            extension -> extension.asEffect(),
            effect -> type.cast(CustomFaultEffect.unwrap(effect)));
  }
}
