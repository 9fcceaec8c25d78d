package com.example.findings;

import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import java.time.Instant;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;

/** Runs a job every second, under a lock in the database on {@code n2}. */
public final class ShedLockJob {
  private ShedLockJob() {}

  public static void main(String[] arguments) throws InterruptedException {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl("jdbc:postgresql://n2/postgres");
    LockingTaskExecutor executor =
        new DefaultLockingTaskExecutor(new JdbcTemplateLockProvider(pool));
    Runnable job = () -> System.out.println("the job runs");
    while (true) {
      try {
        executor.executeWithLock(
            job, new LockConfiguration(Instant.now(), "job", Duration.ofSeconds(5), Duration.ZERO));
      } catch (RuntimeException e) {
        System.out.println(e);
      }
      Thread.sleep(1000);
    }
  }
}
