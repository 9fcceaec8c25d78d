/**
 * Atomic read/write registers on a majority of durable replicas, after Attiya, Bar-Noy and Dolev,
 * "Sharing Memory Robustly in Message-Passing Systems" (JACM 1995), in the multi-writer form of
 * Lynch and Shvartsman (FTCS 1997).
 */
@NullMarked
package com.example.abd;

import org.jspecify.annotations.NullMarked;
