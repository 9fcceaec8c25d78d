package dev.faultline.campaign;

import dev.faultline.execution.Vigil;
import java.util.function.Function;

/**
 * @deprecated Use {@link CampaignThreadPool}.
 */
@Deprecated
public final class Crew implements AutoCloseable {
  private final CampaignThreadPool pool;

  public Crew(int jobs) {
    pool = new CampaignThreadPool(jobs);
  }

  public <T> Shift<T> submit(Function<Vigil, T> work) {
    return new Shift<>(pool.submit(listener -> work.apply(listener::onProgress)));
  }

  public void replaceOne() {
    pool.replaceOne();
  }

  public void dismiss() {
    pool.dismiss();
  }

  @Override
  public void close() {
    pool.close();
  }
}
