package dev.faultline.growth;

import java.io.Serializable;
import java.util.concurrent.Callable;

/** Work of any size. It is sent to a {@link CountingJvm}, so it captures only plain values. */
@FunctionalInterface
interface Workload extends Serializable {
  /**
   * Makes the input, which is not counted.
   *
   * @return the work, whose result holds what counts as its retained heap
   */
  Callable<?> prepare(int size) throws Exception;
}
