package dev.faultline.outside;

import dev.faultline.node.OwnThread;
import java.util.Optional;

/**
 * @deprecated Use {@link NondeterminismDetector}.
 */
@Deprecated
public final class RunThread extends NondeterminismDetector implements OwnThread {
  public RunThread(Class<?> program) {
    super(program);
  }

  @Override
  public void tell(Witness witness) {
    setListener(witness);
  }

  @Override
  public Optional<IllegalStateException> trespass() {
    return violation();
  }
}
