package org.bandeng.reporting.web;

/**
 * Where a page stands in its list.
 *
 * @param query the query string of the list, without a page
 * @param page from 1
 */
record Paging(String query, int page, int total) {

    public boolean hasNext() {
        return (long) page * FigureForm.PAGE_SIZE < total;
    }
}
