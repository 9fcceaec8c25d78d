/** How Kafka's settings are read, checked, written and drawn. */
@NullMarked
package dev.faultline.kafka.settings;

import org.jspecify.annotations.NullMarked;
