package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.fault.EffectExtension;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;

/** Derives the codec of an {@link EffectExtension} from its record. */
public final class FaultExtensionCodec {
  private FaultExtensionCodec() {}

  /** Returns a codec with a key for each component; {@code target} may name servers and clients. */
  public static <E extends Record & EffectExtension> Codec<Effect> of(
      Class<E> type, Codecs codecs) {
    return codecs
        .record(type)
        .with("target", TargetCodec.nodes(codecs))
        .as(extension -> extension.asEffect(), effect -> type.cast(EffectExtension.unwrap(effect)));
  }
}
