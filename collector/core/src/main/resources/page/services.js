// Filters the table of services by the search field, and offers the matching rows as a CSV file.
(function () {
  'use strict';
  var services = document.querySelector('.view[data-view=services]');
  if (!services) { return; }
  var COLUMNS = ['service', 'product', 'components', 'Java', 'support', 'advisories', 'last day'];
  // A browser needs seconds to lay out thousands of rows, so the rest waits behind a button.
  // fleet.css has the same number, for the time before this script runs.
  var FIRST_ROWS = 200;
  var search = services.querySelector('input');
  var showAll = services.querySelector('.scroll button');
  // One line for each advisory. A row refers to its advisories by their places in this list.
  var advisories = Array.from(services.querySelector('template').content.children, plainText);
  var rows = Array.from(services.querySelectorAll('tbody tr'), function (element, index) {
    var details = element.querySelector('details');
    return { element: element, index: index, findings: findingsOf(details), text: plainText(element).toLowerCase() };
  });
  var found = rows;

  function plainText(element) {
    var parts = element.cells ? Array.from(element.cells, plainText) : [element.textContent];
    return parts.join(' ').replace(/\s/g, ' ').trim();
  }

  function findingsOf(details) {
    return details ? details.dataset.findings.split(' ').map(Number) : [];
  }

  function lines(findings) {
    return findings.map(function (at) { return advisories[at]; });
  }

  // Returns a row's cells in the order of COLUMNS.
  function csvCells(data, row) {
    var entry = data.rows[row.index];
    var stack = data.stacks[entry.stack];
    var advisoriesCell = [stack.advisories].concat(lines(row.findings), stack.checked).join(' ').trim();
    return [entry.service, stack.product, stack.components, stack.java, stack.support, advisoriesCell, entry.lastDay];
  }

  function rowsWith(some, word) {
    var isInAdvisory = advisories.map(function (line) { return line.toLowerCase().includes(word); });
    return some.filter(function (row) {
      return row.text.includes(word) || row.findings.some(function (at) { return isInAdvisory[at]; });
    });
  }

  function show(limit) {
    var places = new Map(found.map(function (row, place) { return [row, place]; }));
    rows.forEach(function (row) {
      row.element.hidden = !places.has(row);
      row.element.classList.toggle('later', places.get(row) >= limit);
    });
    showAll.hidden = found.length <= limit;
    showAll.textContent = 'Show all ' + found.length.toLocaleString('en') + ' rows';
  }

  // A search for an advisory cannot find the services in which its package is not checked.
  function result(words, scope) {
    if (!found.length) { return 'Nothing found. The search knows ids, not nicknames. ' + scope; }
    var isAdvisory = words.some(function (word) { return /^(ghsa|[a-z-]+-\d{4})-/.test(word); });
    return found.length + ' found' + (isAdvisory ? '. Others may be affected too: a service is checked only for the parts that its row names.' : '');
  }

  search.addEventListener('input', function () {
    var words = search.value.toLowerCase().split(/\s+/).filter(Boolean);
    found = words.reduce(rowsWith, rows);
    show(FIRST_ROWS);
    var status = services.querySelector('[role=status]');
    status.textContent = words.length ? result(words, status.dataset.scope) : '';
  });
  showAll.addEventListener('click', function () {
    show(Infinity);
    showAll.parentElement.focus({ preventScroll: true });
  });
  // The event does not bubble, so it is captured.
  services.addEventListener('toggle', function (toggle) {
    toggle.target.querySelector('p span').textContent = lines(findingsOf(toggle.target)).join('\n') + '\n';
  }, true);
  services.querySelector('.controls').append(Charts.download('services.csv', 'text/csv', function () {
    var data = JSON.parse(document.getElementById('services.csv').textContent);
    return Charts.csv(COLUMNS, found.map(function (row) { return csvCells(data, row); }));
  }));
  show(FIRST_ROWS);
  services.classList.add('ready');
})();
