package dev.fileswarm.agent.service.download;

import org.jspecify.annotations.NullMarked;

/**
 * What the download of a tree has delivered.
 *
 * @param reference such as {@code anna/model:v7}
 * @param files the number of selected files
 * @param size the sum of their sizes
 */
@NullMarked
public record TreeReport(String id, String reference, long files, long size) {}
