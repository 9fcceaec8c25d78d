package dev.faultline.service;

import dev.faultline.history.Operation;
import java.util.Optional;

record FixedArgumentChooser(String key, String unique, String lastWritten) implements Chooser {
  @Override
  public String otherKey() {
    return key;
  }

  @Override
  public long number(long most) {
    return 1;
  }

  @Override
  public Optional<Operation> last() {
    return Optional.empty();
  }
}
