/** The figures about clients, compared with each other and with their gates. */
@NullMarked
package dev.faultline.ledger;

import org.jspecify.annotations.NullMarked;
