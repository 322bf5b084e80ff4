// The search of the table of services, and the rows that it finds as a CSV file.
(function () {
  'use strict';
  var services = document.querySelector('.view[data-view=services]');
  if (!services) { return; }
  var search = services.querySelector('input');
  var rows = Array.from(services.querySelectorAll('tbody tr'));

  var COLUMNS = ['service', 'product', 'components', 'Java', 'support', 'advisories', 'last day'];

  // In the order of the columns of the file.
  function cells(row) {
    var at = row.cells;
    return [at[0], at[3].firstElementChild, at[3].lastElementChild, at[4], at[2], at[1], at[5].firstElementChild]
      .map(function (cell) { return cell.textContent.replace(/\s/g, ' ').trim(); });
  }

  function found() {
    return rows.filter(function (row) { return !row.hidden; });
  }

  // A search for an advisory cannot find the services in which its package is not checked.
  function result(words, scope) {
    if (!found().length) { return 'Nothing found. The search knows ids, not nicknames. ' + scope; }
    var isAdvisory = words.some(function (word) { return /^(ghsa|[a-z-]+-\d{4})-/.test(word); });
    return found().length + ' found' + (isAdvisory ? '. Others may be affected too: a service is checked only for the parts that its row names.' : '');
  }

  search.addEventListener('input', function () {
    var words = search.value.toLowerCase().split(/\s+/).filter(Boolean);
    rows.forEach(function (row) {
      var text = cells(row).concat(row.cells[5].textContent).join(' ').toLowerCase();
      row.hidden = !words.every(function (word) { return text.includes(word); });
    });
    var status = services.querySelector('[role=status]');
    status.textContent = words.length ? result(words, status.dataset.scope) : '';
  });
  services.querySelector('.controls').append(Charts.download('services.csv', 'text/csv', function () {
    return Charts.csv(COLUMNS, found().map(cells));
  }));
})();
