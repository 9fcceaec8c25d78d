package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.fault.EffectExtension;
import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Forms;

/** Derives the codec of an {@link EffectExtension} from its record. */
public final class ExtensionCodec {
  private ExtensionCodec() {}

  /** Returns a codec with a key for each component; {@code target} may name servers and clients. */
  public static <E extends Record & EffectExtension> Form<Effect> of(Class<E> type, Forms forms) {
    return forms
        .record(type)
        .with("target", TargetCodec.nodes(forms))
        .as(extension -> extension.asEffect(), effect -> type.cast(EffectExtension.unwrap(effect)));
  }
}
